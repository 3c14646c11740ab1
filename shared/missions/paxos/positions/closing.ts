import { formatClock } from '../../../i18n/format.ts'
import type { ClosingQuestion } from '../../../sim/model/view/position.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { slotOf } from '../state.ts'
import type { Disk, Gate, Message, Slot } from '../types.ts'
import type { PositionWords } from './words-en.ts'

/** What the start positions share: each is about one flight, and about one key of A. */

export const FLIGHT = 1

/** Disks by node. */
export type Slots = { readonly [node: NodeId]: Omit<Slot, 'flight'> }

/** The picture of these disks, and a watch for how the round ends. `isKey`: whether A's decision sent this letter. */
export function closingOf(
  slots: Slots,
  isKey: (message: Message) => boolean,
  say: PositionWords['ending'],
  { legend, ...told }: PositionWords['twoGates']['closing'],
): ClosingQuestion {
  const rows = Object.entries(slots).map(([node, { promised, accepted }]) => [node, [promised, say.cell(accepted)]])
  function watch(): ReturnType<ClosingQuestion['watch']> {
    const broken = new Set<string>()
    const gates = new Map<NodeId, Gate | undefined>()
    let key: string | null = null
    return {
      onFact(fact) {
        if (fact.kind === 'breached' && fact.values['flight'] === FLIGHT) broken.add(fact.claim)
        if (fact.kind === 'stored') gates.set(fact.node, slotOf(fact.disk as Disk, FLIGHT).accepted?.gate)
        if (fact.kind !== 'sent' || fact.node !== 'A') return
        const message = fact.body as Message
        if (message.flight === FLIGHT && isKey(message)) key ??= say.key(message, formatClock(fact.atMs, 'm:ss'))
      },
      outcome: () => ({
        verdict:
          say.verdicts[broken.has('agreement') ? 'two' : broken.size > 0 ? 'lucky' : key === null ? 'open' : 'kept'],
        story: key ?? '',
        lostFrom: Object.fromEntries(
          Object.entries(slots).flatMap(([node, { accepted }]) =>
            accepted !== null && (gates.get(node) ?? accepted.gate) !== accepted.gate ? [[node, 1]] : [],
          ),
        ),
      }),
    }
  }
  return { ...told, picture: { legend, lost: say.lost, rows: Object.fromEntries(rows) }, watch }
}
