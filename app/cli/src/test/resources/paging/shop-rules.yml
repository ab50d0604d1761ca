groups: [{name: shop, rules: [{alert: NoOrders, expr: orders == 0}]}]
