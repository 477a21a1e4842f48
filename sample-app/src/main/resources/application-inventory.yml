spring:
  application:
    name: inventory

# Any free port; callers find it through the cluster.
server:
  port: 0

sample:
  start-page: /stock/espresso-cups
  warm-up-path: /stock/espresso-cups
