// Measures the CPU time of the linearizability checker as a register's history grows: for a correct history, and for
// one with a stale read at its end, which includes finding the witness.

import { checkAll, generateRegisterHistories } from './checker/histories.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'
import { hashLoop, medianCpuMs, runInterleaved } from './measure.ts'

const SIZES = [1_000, 10_000, 100_000, 1_000_000]
const RUNS = 3

const command = benchCommand('history-size').parse()
const results = SIZES.map(operations => {
  const { right, wrong } = generateRegisterHistories(operations)
  const runs = runInterleaved(
    { reference: hashLoop, right: () => checkAll([right]), wrong: () => checkAll([wrong]) },
    1,
    RUNS,
  )
  return {
    operations,
    rightMs: medianCpuMs(runs.right),
    wrongMs: medianCpuMs(runs.wrong),
    referenceMs: medianCpuMs(runs.reference),
  }
})
report(command, {
  data: { results },
  table: [
    ['operations', 'correct, CPU ms', 'stale read and witness, CPU ms'],
    ...results.map(({ operations, rightMs, wrongMs }) => [`${operations}`, rightMs.toFixed(1), wrongMs.toFixed(1)]),
  ],
  notes: [`Medians of ${RUNS} runs. 30 clients write unique values to one register.`],
  // The smaller histories take too little time to compare.
  metrics: results.slice(-1).map(({ operations, rightMs, wrongMs, referenceMs }) => ({
    name: `both histories of ${operations} operations, CPU ms`,
    value: rightMs + wrongMs,
    reference: referenceMs,
    tolerance: NOISE.resources,
  })),
})
