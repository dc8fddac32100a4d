# Carillon's image, from source. In the project's folder:
#   docker build -f docker/Dockerfile -t carillon .
#
# Both base images can be others: the first has Maven and a JDK 25, the second glibc and bash. The digests are of
# images for all systems; `docker buildx imagetools inspect debian:bookworm-slim` tells that of today's.
ARG BUILD_IMAGE=maven:3.9.16-eclipse-temurin-25@sha256:93b8a14ea2f412782e4e842651273b4d903e35cc496284f178fbbe2d67d00976
ARG BASE_IMAGE=debian:bookworm-20261104-slim@sha256:734a72b3d6142a71993b4bc580ca01d8ca687f77a2c422d96a961d3376b179bc

FROM ${BUILD_IMAGE} AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -DskipTests -Daot.skip -pl node -am package \
    && mkdir -p /image/opt \
    && cp -a node/target/carillon /image/opt/carillon

# Native code where Java looks first: it is not unpacked at each start, so /tmp may forbid programs.
WORKDIR /image/opt/carillon/native
RUN case $(uname -m) in aarch64) rocksdb=-linux-aarch64 ;; *) rocksdb=-linux64 ;; esac \
    && jar xf ../lib/rocksdbjni-*.jar "librocksdbjni$rocksdb.so" \
    && mv "librocksdbjni$rocksdb.so" librocksdbjni.so \
    && for netty in ../lib/netty-*-linux-"$(uname -m | sed 's/aarch64/aarch_64/')".jar; do \
           jar xf "$netty" META-INF/native; \
       done \
    && mv META-INF/native/*.so . \
    && rm -r META-INF

# A Java of the modules that the jars use, and jcmd to look into a node. Its own options come before
# CARILLON_JAVA_OPTS, which win. Without a limit for the container half of the machine's memory is the
# heap's; else lib/memory.sh says how much.
RUN cd ../lib \
    && modules=$(jdeps -q --multi-release 9 --ignore-missing-deps --print-module-deps -cp '*' *.jar) \
    && jlink --add-modules "$modules,jdk.jcmd" --no-header-files --no-man-pages \
        --add-options='-XX:MaxRAMPercentage=50 -Djava.library.path=/opt/carillon/native' \
        --output /image/opt/java \
    && /image/opt/java/bin/java -Xshare:dump # for starts that have no archive of their own

FROM ${BASE_IMAGE}
ARG VERSION=0.1.0-SNAPSHOT
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Carillon" \
      org.opencontainers.image.description="A clustered MQTT broker" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION"
# The locale is for shells and Java's own programs: the launchers take care of themselves.
ENV JAVA_HOME=/opt/java PATH=/opt/carillon/bin:/opt/java/bin:$PATH LANG=C.UTF-8
COPY --from=build /image/ /
COPY docker/health docker/hello /opt/carillon/bin/
COPY docker/carillon.yaml /etc/carillon/carillon.yaml
# What Java keeps for faster starts belongs to this Java, this folder and these options: so it is made here.
RUN carillon --make-aot cluster \
    && carillonctl --help >/dev/null \
    && mkdir /var/lib/carillon \
    && chown 10001:10001 /var/lib/carillon
USER 10001:10001
WORKDIR /var/lib/carillon
VOLUME /var/lib/carillon
EXPOSE 1883 8083 9464
# The first start on a full disk may read for minutes; a cluster waits for a majority.
HEALTHCHECK --interval=10s --timeout=5s --start-period=5m CMD ["health", "/health/ready"]
# The launcher replaces itself by Java, which gets the signals.
ENTRYPOINT ["carillon"]
CMD ["--config", "/etc/carillon/carillon.yaml"]
