# yaml-language-server: $schema=../foretell.schema.json
#
# Sagas are not isolated. While a payment is in progress, visitors see a stock count that may still be compensated. A
# compensation that restores the old count erases the sales of other sagas. A compensation that adds the unit back
# preserves those sales. A semantic lock makes restoring safe and hides unfinished sagas, but buyers must wait and
# visitors' reads are rejected.
#
#     foretell sweep scenarios/transactions/saga-in-between.yaml
name: What others see during a saga
question: What do commutative updates and semantic locks prevent, and what do they cost?
duration: 20s
nodes:
  orders: { model: transactions/saga, params: { steps: [stock, ledger], pivot: ledger } }
  stock: { model: transactions/stock, params: { available: 50 } }
  ledger: { model: transactions/ledger, params: { service: exponential(80ms), rejectShare: 30% } }
clients:
  buyers: { target: orders, arrivals: poisson(40/s), operations: { buy: 100% }, keys: uniform(8), timeout: 5s }
  visitors: { target: stock, arrivals: poisson(50/s), keys: uniform(8) }
sweep:
  nodes.stock.params.compensation: [restore, commutative]
  nodes.stock.params.semanticLock: [false, true]
expect:
  - money-conserved(ledger)
observe:
  - never-oversold(stock)
  - availability(visitors) > 99%
