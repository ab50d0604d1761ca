name: Soak

on:
  schedule:
    - cron: "23 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    uses: ./.github/workflows/ci.yml
    with:
      jobs: '["soak-members", "soak-simulations"]'
