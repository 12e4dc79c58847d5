# The program on a published Java runtime, for those who build with Docker: run deploy/release first, then
#   docker build -f deploy/image/Dockerfile -t autonet .
FROM eclipse-temurin:17-jre
RUN useradd --uid 10001 --home-dir /data --no-create-home autonet && install -d -o autonet -g autonet /data /autonet
ADD target/autonet-0.7.0.tar.gz /unpacked/
COPY deploy/image/run /unpacked/run
RUN { /unpacked/*/autonet --jvm-options :common | grep '^-' && cat /unpacked/run; } >/autonet/run
RUN mv /unpacked/*/lib /unpacked/*/LICENSE /unpacked/*/NOTICE /unpacked/*/share/bill-of-materials.json /autonet/ && rm -r /unpacked
# A Dockerfile cannot read variables from a file, so a test compares these with deploy/jvm-options/variables.
ENV OMP_NUM_THREADS=1 MKL_NUM_THREADS=1 ATEN_CPU_CAPABILITY=default MKL_CBWR=COMPATIBLE ONEDNN_MAX_CPU_ISA=SSE41
ENV AUTONET_DATA_DIR=/data
USER 10001:10001
WORKDIR /autonet
EXPOSE 9090 9092 9093 25520
ENTRYPOINT ["java", "@/autonet/run"]
CMD ["node"]
