# tools/image builds this without pulling an image. To build without a local JDK:
#   docker build -f deploy/Dockerfile --build-arg TOCSIN_REVISION=$(git rev-parse HEAD) -t tocsin:$(tools/version) .
ARG BUILDER=maven:3.10-eclipse-temurin-25

FROM ${BUILDER} AS build
LABEL io.tocsin.stage=build
ARG TOCSIN_REVISION
COPY . /src
RUN ["/bin/bash", "/src/deploy/assemble", "/image"]

FROM scratch
COPY --from=build /image/ /
# Any user works, and the root file system may be read-only.
USER 65534:65534
ENV PATH=/usr/bin LC_ALL=C.UTF-8
VOLUME /data
EXPOSE 9093 9094
ENTRYPOINT ["/usr/bin/tocsin"]
CMD ["--config.file=/etc/tocsin/alertmanager.yml", "--storage.path=/data"]
