---
namespace: quorate
name: cluster
version: 0.3.0
readme: README.md
description: Installs, configures and upgrades a Quorate cluster
authors:
  - The authors of Quorate
tags:
  - infrastructure
  - linux
