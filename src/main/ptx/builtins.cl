// The built-in functions of OpenCL C that the kernels use, for clang's NVIDIA target, which has no library.
#define PTX
#define EXACT_DIVIDE
#define get_local_id(axis) __nvvm_read_ptx_sreg_tid_x()
#define get_group_id(axis) \
    ((axis) == 0 ? __nvvm_read_ptx_sreg_ctaid_x() : (axis) == 1 ? __nvvm_read_ptx_sreg_ctaid_y() : __nvvm_read_ptx_sreg_ctaid_z())
#define barrier(flags) __syncthreads()
#define fma __builtin_fmaf
#define fabs __builtin_fabsf
#define copysign __builtin_copysignf
#define isnan __builtin_isnan
#define clz __builtin_clz
#define rsqrt(x) (1 / __builtin_sqrtf(x))
#define min(a, b) __builtin_elementwise_min((int) (a), (int) (b))
#define max(a, b) __builtin_elementwise_max((int) (a), (int) (b))
