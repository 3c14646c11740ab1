import { surprising } from '../../from-above.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { Surprise } from '../../../sim/model/view/screen.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { highestOf, isAllowedBy } from '../proposals.ts'
import { knownChosen, majorityOf, notesOf, slotOf } from '../state.ts'
import type { Gate, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { surelyChosen } from './truth.ts'
import type { Cluster } from './truth.ts'

/** The headline of a reveal, and its picture. */

type Scene = NonNullable<Surprise['scene']>
type Violation = FactOf<'breached'>

/** The gravest wrong key for a flight that the node's notes tell of. */
function slipAt(self: Self, flight: number, say: DebriefWords['headlines']): Surprise | null {
  const { ballot, broken, guessed } = notesOf(self, flight)
  const reports = Object.values(ballot?.reports ?? {})
  const highest = highestOf(reports)
  const gate = ballot?.gate ?? null
  if (gate !== null && !isAllowedBy(reports, gate, majorityOf(self)))
    return highest === null || reports.length < majorityOf(self)
      ? surprising(97, say.tooSoon(gate, reports.length))
      : surprising(99, say.ownGate(gate, highest))
  if (broken !== null) return surprising(98, say.broken(broken.promised, broken.number))
  return guessed === null || guessed === knownChosen(self, flight)?.gate ? null : surprising(96, say.guessed(guessed))
}

/** What the disks hold of a flight. Another gate than the node's own stands out. */
function disksOf(self: Self, flight: number, { nodes }: Cluster, { scene, was }: DebriefWords): Scene {
  const own = slotOf(self.disk, flight).accepted?.gate
  const peers = nodes.map(({ self: { id, disk } }) => {
    const slot = slotOf(disk, flight)
    return [id, { actual: was.peer(slot), differs: slot.accepted !== null && slot.accepted.gate !== own }] as const
  })
  return { caption: scene.disks(flight), peers: Object.fromEntries(peers) }
}

/** The two majorities of a breach of `agreement`. No disk shows them: the second has written over the first. */
function majoritiesOf({ peers }: Self, { values }: Violation, { scene }: DebriefWords): Scene {
  const choice = (which: 'first' | 'second') => ({
    gate: values[which] as Gate,
    number: values[`${which}Number`] as number,
    nodes: values[`${which}Nodes`] as NodeId[],
  })
  const choices = [choice('first'), choice('second')] as const
  const parts = peers.map(peer => {
    const own = choices.filter(({ nodes }) => nodes.includes(peer))
    return [peer, { actual: scene.part(own), differs: own.length > 0 }] as const
  })
  return { caption: scene.majorities(...choices), peers: Object.fromEntries(parts) }
}

/** The gravest first: a wrong key that led to a second gate, any other wrong key, then what the node could not know. */
export function surpriseOf(
  self: Self,
  truth: Cluster,
  violations: readonly Violation[],
  words: DebriefWords,
): Surprise | null {
  const slips = Object.keys(self.memory.notes)
    .map(Number)
    .flatMap((flight): Surprise[] => {
      const slip = slipAt(self, flight, words.headlines)
      if (slip === null) return []
      const about = violations.filter(({ values }) => values['flight'] === flight)
      const split = about.find(({ claim: invariant }) => invariant === 'agreement')
      const isCause = about.some(
        ({ claim: invariant, values }) => invariant !== 'chosen-before-said' && values['node'] === self.id,
      )
      return split !== undefined && isCause
        ? [
            {
              ...surprising(100, [slip.headline[0], words.headlines.twoGates(flight)]),
              scene: majoritiesOf(self, split, words),
            },
          ]
        : [{ ...slip, scene: disksOf(self, flight, truth, words) }]
    })
  const [gravest] = slips.toSorted((a, b) => b.weight - a.weight)
  const asked = self.requests[0]?.operation
  if (gravest !== undefined) return gravest
  if (asked === undefined || knownChosen(self, asked.flight) !== null) return null
  const sure = surelyChosen(truth, asked.flight)
  return sure === null || sure === asked.wish ? null : surprising(55, words.headlines.tooLate(asked.wish, sure))
}
