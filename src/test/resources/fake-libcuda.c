// Stands in for NVIDIA's libcuda.so.1 in CudaContextTest. Its one card has 1 GiB of host memory, and runs only the kernel add_scaled.
#include <stdlib.h>
#include <string.h>

enum { SUCCESS, INVALID_VALUE, OUT_OF_MEMORY, INVALID_CONTEXT = 201, NOT_FOUND = 500, LAUNCH_FAILED = 719 };

static int card, add_scaled, other_kernel;
static _Thread_local void *current;

#define IN_CONTEXT if (current != &card) return INVALID_CONTEXT

int cuInit(unsigned flags) { return flags ? INVALID_VALUE : SUCCESS; }
int cuDriverGetVersion(int *version) { return *version = 12080, SUCCESS; }
int cuDeviceGetCount(int *count) { return *count = 1, SUCCESS; }
int cuDeviceGet(int *device, int ordinal) { return *device = ordinal, SUCCESS; }
int cuDeviceGetName(char *name, int capacity, int device) { return strncpy(name, "Fake card", capacity), SUCCESS; }
int cuDeviceGetAttribute(int *value, int attribute, int device) { return *value = attribute == 75 ? 9 : 132, SUCCESS; }
int cuDeviceTotalMem_v2(size_t *bytes, int device) { return *bytes = 1 << 30, SUCCESS; }
int cuCtxCreate_v2(void **context, unsigned flags, int device) { return *context = current = &card, SUCCESS; }
int cuCtxSetCurrent(void *context) { return current = context, SUCCESS; }
int cuCtxDestroy_v2(void *context) { return current = NULL, SUCCESS; }
int cuCtxSynchronize(void) { IN_CONTEXT; return SUCCESS; }
int cuMemGetInfo_v2(size_t *available, size_t *total) { IN_CONTEXT; return *available = 3 << 28, *total = 1 << 30, SUCCESS; }
int cuMemAllocHost_v2(void **address, size_t bytes) { IN_CONTEXT; return *address = malloc(bytes), SUCCESS; }
int cuMemFree_v2(void *address) { IN_CONTEXT; return free(address), SUCCESS; }
int cuMemcpyHtoDAsync_v2(void *to, const void *from, size_t bytes, void *stream) { IN_CONTEXT; return memcpy(to, from, bytes), SUCCESS; }
int cuMemcpyDtoH_v2(void *to, const void *from, size_t bytes) { IN_CONTEXT; return memcpy(to, from, bytes), SUCCESS; }
int cuModuleLoadData(char **module, const char *ptx) { IN_CONTEXT; return *module = strdup(ptx), SUCCESS; }

// Another program holds all but 64 MiB.
int cuMemAlloc_v2(void **address, size_t bytes) {
    IN_CONTEXT;
    return bytes > 64 << 20 ? OUT_OF_MEMORY : (*address = malloc(bytes), SUCCESS);
}

int cuGetErrorName(int status, const char **name) {
    *name = status == OUT_OF_MEMORY ? "CUDA_ERROR_OUT_OF_MEMORY" : status == LAUNCH_FAILED ? "CUDA_ERROR_LAUNCH_FAILED" : NULL;
    return *name ? SUCCESS : INVALID_VALUE;
}

int cuModuleGetFunction(void **function, const char *module, const char *name) {
    char entry[100] = ".entry ";
    *function = strcmp(name, "add_scaled") ? &other_kernel : &add_scaled;
    return strstr(module, strcat(strcat(entry, name), "(")) ? SUCCESS : NOT_FOUND;
}

int cuLaunchKernel(void *function, unsigned across, unsigned down, unsigned deep, unsigned lanes, unsigned lanes_down,
                   unsigned lanes_deep, unsigned shared, void *stream, void **arguments, void **extra) {
    IN_CONTEXT;
    if (function != &add_scaled) return LAUNCH_FAILED;
    if (down * deep * lanes_down * lanes_deep != 1 || shared || extra) return INVALID_VALUE;
    unsigned size = *(unsigned *) arguments[0];
    float *start = *(float **) arguments[1], *x = *(float **) arguments[2], factor = *(float *) arguments[3], *y = *(float **) arguments[4];
    for (unsigned i = 0; i < size && i < 4 * across * lanes; i++) y[i] = start[i] + factor * x[i];
    return SUCCESS;
}
