name: Pull request

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    uses: ./.github/workflows/make.yml
    with:
      arguments: test
      tools: false

  integration:
    uses: ./.github/workflows/make.yml
    with:
      arguments: test-integration
