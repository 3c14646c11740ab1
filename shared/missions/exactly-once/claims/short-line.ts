import { combineFolds } from '../../../invariants/common/extractors.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant, FactHandlers, CoverageState } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { PLACES } from '../state.ts'
import { english } from '../words/claims-en.ts'

/** The bank's line as facts show it: how each letter was taken, the one at the desk first. */
export interface Line {
  bank: NodeId | null
  taken: FactNo[]
}
export const newLine = (): Line => ({ bank: null, taken: [] })
export const behindDesk = ({ taken }: Line): number => Math.max(0, taken.length - 1)

export const lineFolds = {
  acted(line: Line, { n, node, action }: { n: FactNo; node: NodeId; action: { kind: string } }): void {
    if (action.kind === 'book' || action.kind === 'repeat') line.taken.shift()
    if (action.kind !== 'take') return
    line.bank = node
    line.taken.push(n)
  },
  crashed(line: Line, { node }: { node: NodeId }): void {
    if (node === line.bank) line.taken = []
  },
} satisfies FactHandlers<Line>

/** The bank answers a letter that finds every place taken. */
const fullLinesTry = defineCoverage<Line>({
  init: newLine,
  folds: combineFolds<Line & CoverageState>(
    {
      acted(state, { action: { kind } }) {
        if ((kind === 'take' || kind === 'busy') && behindDesk(state) >= PLACES) state.exercisedCount++
      },
    },
    lineFolds,
  ),
})

/**
 * A bounded queue: what would wait too long is turned away at once (Beyer and others, “Site reliability engineering”,
 * 2016, chapter 22). Broken once each time that the line outgrows its places.
 */
export const shortLine: Invariant<Line> = {
  ...english['short-line'],
  severity: 'minor',
  concept: 'backpressure',
  init: newLine,
  folds: combineFolds<Line>(lineFolds, {
    acted(line, { n, node, atMs, action }, judge) {
      if (action.kind === 'take' && behindDesk(line) === PLACES + 1)
        judge.reportViolation(String(n), [...line.taken], { payer: node, waiting: PLACES + 1, atMs })
    },
  }),
  coverage: fullLinesTry,
}
