// What a link says about how a replay starts. A replay normally opens on a story, and the link can choose which.

import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { ReplayRound } from './replay.ts'

export interface ReplayStart {
  /** The violation whose story is shown. Null leaves the choice to the story. */
  violation: FactNo | null
  /** The reader's node. */
  ownNode: NodeId | null
  /** Where "All messages" starts. Null means at the story's incident. */
  atMs: SimMs | null
  /** Whether "All messages" starts on the cluster instead of the diagram. */
  showsCluster: boolean
  /** Whether the replay opens on "All messages", because no story is about the linked move. */
  opensAllMessages: boolean
}

/**
 * Reads a URL's fragment, and ignores whatever the round does not have.
 *
 * - `violation=FACT` or `cause=FACT` names a violation.
 * - `decision=NODE.MS` names the reader's node, and selects the violation that it caused nearest to that time.
 *   The time may be left out.
 * - `t=MS` or `what-if=MS` names a time, and selects the violation of a decision at exactly that time.
 * - `move=MS` does the same, but opens "All messages" if there is no such violation.
 * - `above` names the view of the cluster.
 */
export function findReplayStart({ evaluation, replayed }: ReplayRound, fragment: string): ReplayStart {
  const params = new URLSearchParams(fragment.slice(1))
  const toNumber = (text?: string | null): number | null => (/^\d{1,9}$/.test(text ?? '') ? Number(text) : null)
  const [node, decisionTime] = params.get('decision')?.split('.') ?? []
  const ownNode = replayed.recording.header.nodes.find(id => id === node) ?? null
  const atMs = toNumber(params.get('t') ?? params.get('move') ?? params.get('what-if') ?? decisionTime)
  const fact = toNumber(params.get('violation') ?? params.get('cause'))
  const [nearest] = (evaluation?.occurrences() ?? [])
    .filter(({ decision, effect, atMs: decisionMs }) =>
      ownNode === null
        ? decisionMs === atMs
        : 'node' in decision && decision.node === ownNode && effect.severity !== 'liveness',
    )
    .toSorted((a, b) => Math.abs(a.atMs - (atMs ?? 0)) - Math.abs(b.atMs - (atMs ?? 0)))
  return {
    violation: (replayed.violations.find(({ n }) => n === fact) ?? nearest?.effect)?.n ?? null,
    ownNode,
    atMs: atMs === null ? null : Math.min(atMs, replayed.endMs),
    showsCluster: params.has('above'),
    opensAllMessages: params.has('move') && atMs !== null && nearest === undefined,
  }
}
