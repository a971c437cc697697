# Runs three members on one machine, to try out failover: see docs/installing/containers.md. They
# share a disk, so this does not protect against its failure. They also share a private network, on
# which they communicate without TLS.
name: bitebyte-three

x-confined: &confined
  user: "10001:10001"
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pull_policy: never # the images are built locally
  restart: unless-stopped

x-database: &database
  <<: *confined
  image: localhost/bitebyte-postgres:${IMAGE_TAG:-dev}
  environment:
    BITEBYTE_VOLUME: /var/tmp
  healthcheck:
    test: [CMD, pg_isready, --host=/run/postgresql, --dbname=bitebyte, --username=bitebyte]
    interval: 10s
    timeout: 5s
    start_period: 60s
  stop_grace_period: 60s

x-app: &app
  <<: *confined
  image: localhost/bitebyte-app:${IMAGE_TAG:-dev}

x-node: &node
  <<: *app
  network_mode: service:house
  entrypoint: [/bin/sh, -euc]
  command:
    - |
      until [ -s /house/cluster-id ] && [ -S /var/tmp/.s.PGSQL.5432 ]; do sleep 0.1; done
      echo 'postgresql://bitebyte@/bitebyte?host=/var/tmp' > /var/tmp/database-dsn
      BITEBYTE_CLUSTER_ID=$$(cat /house/cluster-id) exec python -m bitebyte node
  healthcheck:
    # The script has no spaces, because some Podman versions would split it into several arguments.
    test:
      - CMD
      - python
      - -c
      - "__import__('urllib.request').request.urlopen('http://'\
        +__import__('os').environ['BITEBYTE_HTTP_LISTEN']+'/readyz')"
    interval: 10s
    timeout: 5s
    start_period: 60s
  stop_grace_period: 60s

x-settings: &settings
  BITEBYTE_JOIN: "true" # the `house` service bootstraps one node and adds the others
  BITEBYTE_DATABASE_DSN_FILE: /var/tmp/database-dsn
  BITEBYTE_DATABASE_VOLUME: /var/tmp
  BITEBYTE_INSECURE_COOKIE: "true" # there is no HTTPS
  BITEBYTE_LOG_FORMAT: console

services:
  # This service owns the shared network and bootstraps the cluster. It does that only once, because
  # a member that has lost its database must not start a second cluster.
  house:
    <<: *app
    # One service builds each image for all. Parallel builds of one tag collide.
    build:
      context: ../..
      target: app
      args: [BASE_IMAGE, BITEBYTE_BUILD_VERSION]
    entrypoint: [/bin/sh, -euc]
    command:
      - |
        cd /var/tmp
        if [ ! -s cluster-id ]; then
            python -c 'import secrets; print(1 + secrets.randbelow(2**63 - 1))' > cluster-id.new
            mv cluster-id.new cluster-id
        fi
        if [ ! -e is-founded ]; then
            until bitebyte member bootstrap http://127.0.0.1:9081; do sleep 1; done
            until bitebyte member add http://127.0.0.1:9082; do sleep 1; done
            until bitebyte member add http://127.0.0.1:9083; do sleep 1; done
            touch is-founded
        fi
        exec sleep infinity
    environment:
      BITEBYTE_ADMIN: http://127.0.0.1:9081 http://127.0.0.1:9082 http://127.0.0.1:9083
    volumes: ["house:/var/tmp"]
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081", "127.0.0.1:8082:8082"]
    stop_signal: SIGKILL # this service has no state to save

  database-1:
    <<: *database
    build:
      context: ../..
      target: postgres
      args: [BASE_IMAGE, BITEBYTE_BUILD_VERSION]
    volumes: ["member-1:/var/tmp", "member-1:/run/postgresql"]
  database-2:
    <<: *database
    volumes: ["member-2:/var/tmp", "member-2:/run/postgresql"]
  database-3:
    <<: *database
    volumes: ["member-3:/var/tmp", "member-3:/run/postgresql"]

  node-1:
    <<: *node
    depends_on: [database-1]
    environment:
      <<: *settings
      BITEBYTE_NAME: node-1
      BITEBYTE_HTTP_LISTEN: 0.0.0.0:8080
      BITEBYTE_PEER_LISTEN: 127.0.0.1:7081
      BITEBYTE_ADMIN_LISTEN: 127.0.0.1:9081
    volumes: ["member-1:/var/tmp", "house:/house:ro"]
  node-2:
    <<: *node
    depends_on: [database-2]
    environment:
      <<: *settings
      BITEBYTE_NAME: node-2
      BITEBYTE_HTTP_LISTEN: 0.0.0.0:8081
      BITEBYTE_PEER_LISTEN: 127.0.0.1:7082
      BITEBYTE_ADMIN_LISTEN: 127.0.0.1:9082
    volumes: ["member-2:/var/tmp", "house:/house:ro"]
  node-3:
    <<: *node
    depends_on: [database-3]
    environment:
      <<: *settings
      BITEBYTE_NAME: node-3
      BITEBYTE_HTTP_LISTEN: 0.0.0.0:8082
      BITEBYTE_PEER_LISTEN: 127.0.0.1:7083
      BITEBYTE_ADMIN_LISTEN: 127.0.0.1:9083
    volumes: ["member-3:/var/tmp", "house:/house:ro"]

volumes:
  house:
  member-1:
  member-2:
  member-3:
