// Measures the CPU time of the linearizability checker as a register's history grows: for a correct history, and for
// one with a stale read at its end, which includes finding the witness.

import { checkAll, generateRegisterHistories } from './checker/histories.ts'
import { median, parseJsonFlag, printReport, runInterleaved } from './measure.ts'

const SIZES = [1_000, 10_000, 100_000, 1_000_000]
const RUNS = 3

const json = parseJsonFlag(process.argv.slice(2))
const results = SIZES.map(operations => {
  const { right, wrong } = generateRegisterHistories(operations)
  const runs = runInterleaved({ right: () => checkAll([right]), wrong: () => checkAll([wrong]) }, 1, RUNS)
  return {
    operations,
    rightMs: median(runs.right.map(run => run.cpuMs)),
    wrongMs: median(runs.wrong.map(run => run.cpuMs)),
  }
})
printReport(
  json,
  { bench: 'history-size', results },
  ['operations', 'correct, CPU ms', 'stale read and witness, CPU ms'],
  results.map(({ operations, rightMs, wrongMs }) => [`${operations}`, rightMs.toFixed(1), wrongMs.toFixed(1)]),
  ['', `Medians of ${RUNS} runs. 30 clients write unique values to one register.`],
)
