# A bar on one machine that runs containers: docs/installing/containers.md says how it is opened, backed up and
# upgraded. Nothing here runs as root, and nothing can be written but the bar's volume.
name: bitebyte

x-confined: &confined
  user: "10001:10001"
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pull_policy: never # it is built here

services:
  database:
    <<: *confined
    image: localhost/bitebyte-postgres:${IMAGE_TAG:-dev}
    build:
      context: ../..
      target: postgres
      args: [BASE_IMAGE, BITEBYTE_BUILD_VERSION]
    environment:
      BITEBYTE_VOLUME: /var/tmp
    # A new volume takes over the rights of the folder that it is mounted on. This is one that
    # everybody may write to, so nobody has to be root first. In the other one is the socket.
    volumes: ["bar:/var/tmp", "bar:/run/postgresql"]
    healthcheck:
      test: [CMD, pg_isready, --host=/run/postgresql, --dbname=bitebyte, --username=bitebyte]
      interval: 10s
      timeout: 5s
      start_period: 60s
    restart: unless-stopped
    stop_grace_period: 60s

  node:
    <<: *confined
    image: localhost/bitebyte-app:${IMAGE_TAG:-dev}
    build:
      context: ../..
      target: app
      args: [BASE_IMAGE, BITEBYTE_BUILD_VERSION]
    depends_on: [database]
    # The first start draws the number that tells this bar from all others, and has the node begin
    # it. Both are noted beside the database: one that is lost does not begin anew by itself.
    entrypoint: [/bin/sh, -euc]
    command:
      - |
        cd /var/tmp
        if [ ! -s cluster-id ]; then
            python -c 'import secrets; print(1 + secrets.randbelow(2**63 - 1))' > cluster-id.new
            mv cluster-id.new cluster-id
        fi
        echo 'postgresql://bitebyte@/bitebyte?host=/var/tmp' > database-dsn
        until [ -S .s.PGSQL.5432 ]; do sleep 0.1; done
        if [ ! -e is-founded ]; then
            until sleep 2 && bitebyte member bootstrap http://127.0.0.1:9080 && touch is-founded
            do :; done &
        fi
        BITEBYTE_CLUSTER_ID=$$(cat cluster-id) exec python -m bitebyte node
    environment:
      BITEBYTE_NAME: node-1
      BITEBYTE_JOIN: "true" # and wait to be told to begin
      BITEBYTE_DATABASE_DSN_FILE: /var/tmp/database-dsn
      BITEBYTE_HTTP_LISTEN: 0.0.0.0:8080
      BITEBYTE_INSECURE_COOKIE: "true" # phones come by plain HTTP
      BITEBYTE_ADMIN_LISTEN: 127.0.0.1:9080
      BITEBYTE_ADMIN: http://127.0.0.1:9080 # of `bitebyte status` and its like, typed in here
      BITEBYTE_LOG_FORMAT: console
    volumes: ["bar:/var/tmp"]
    ports: ["${BITEBYTE_PORT:-8080}:8080"]
    healthcheck:
      # Without a space: some versions of Podman would take it for several arguments.
      test:
        - CMD
        - python
        - -c
        - __import__('urllib.request').request.urlopen('http://127.0.0.1:8080/readyz')
      interval: 10s
      timeout: 5s
      start_period: 60s
    restart: unless-stopped
    stop_grace_period: 60s

volumes:
  bar:
