// What a link says about how a replay starts. A replay normally opens on a story, and the link can choose which.

import type { Story } from '#shared/review/story/story.ts'
import type { IncidentId, IncidentOutline } from '#shared/sim/model/incident.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { ReplayRound } from './replay.ts'

/** In place of an id, asks for the story of a correct decision. */
const NO_INCIDENT = 'none'

export interface ReplayStart {
  /** The incident whose story is shown. Null stands for a correct decision. */
  incident: IncidentOutline | null
  /** Whether the link names an incident that the round does not have, so that `incident` is the default. */
  isUnknown: boolean
  /** The story that the class discussed, as it was stored. */
  featured: Story | null
  /** The reader's node. */
  ownNode: NodeId | null
  /** The press that the story of a correct decision is about. Null leaves the choice to the story. */
  correctPress: FactNo | null
  /** Where "All messages" starts. Null means at the story's decision. */
  atMs: SimMs | null
  /** Whether "All messages" starts on the cluster instead of the diagram. */
  showsCluster: boolean
  opensAllMessages: boolean
}

const toNumber = (text: string | null): number | null => (/^\d{1,9}$/.test(text ?? '') ? Number(text) : null)

/** Returns the round's best incident, or that of the reader's node. */
export function defaultIncidentOf(
  { evaluation, incidents }: ReplayRound,
  ownNode: NodeId | null,
): IncidentOutline | null {
  if (evaluation === null) return incidents[0] ?? null
  return evaluation.incidents.best(ownNode === null ? undefined : ({ node }) => node === ownNode)
}

function idOfViolation({ evaluation, incidents, replayed }: ReplayRound, fact: number): IncidentId | undefined {
  if (evaluation !== null) return evaluation.incidents.idOfViolation(fact)
  const invariant = replayed.violations.find(({ n }) => n === fact)?.invariant
  return incidents.find(({ violation }) => violation?.invariant === invariant)?.id
}

/**
 * Reads a URL's fragment. If it names neither an incident nor a node, the replay opens on the `featured` story.
 *
 * - `incident=ID` names an incident. `violation=FACT` and `cause=FACT` name the incident of a violation.
 * - `incident=none` asks for a correct decision, which `correct=FACT` can name.
 * - `node=NODE` names the reader's node.
 * - `t=MS` names the time at which "All messages" starts. `move=MS` also opens it.
 * - `above` names the view of the cluster.
 */
export function findReplayStart(round: ReplayRound, fragment: string, featured: Story | null = null): ReplayStart {
  const { evaluation, replayed } = round
  const params = new URLSearchParams(fragment.slice(1))
  const ownNode = replayed.recording.header.nodes.find(node => node === params.get('node')) ?? null
  const atMs = toNumber(params.get('t') ?? params.get('move'))
  const fact = params.get('violation') ?? params.get('cause')
  const id = params.get('incident') ?? (fact === null ? null : idOfViolation(round, toNumber(fact) ?? -1))
  const outlines = evaluation?.incidents.outlines() ?? round.incidents
  const named =
    id === NO_INCIDENT ? null : [featured?.incident, ...outlines].find(outline => outline && outline.id === id)
  const findDefault = () =>
    featured !== null && ownNode === null ? featured.incident : defaultIncidentOf(round, ownNode)
  return {
    incident: named === undefined ? findDefault() : named,
    featured,
    isUnknown: id !== null && named === undefined,
    ownNode,
    correctPress: toNumber(params.get('correct')),
    atMs: atMs === null ? null : Math.min(atMs, replayed.endMs),
    showsCluster: params.has('above'),
    opensAllMessages: params.has('move') && atMs !== null,
  }
}

/** Returns the fragment that names an incident, or a correct decision. */
export const fragmentOf = (
  incident: { id: IncidentId } | null,
  ownNode: NodeId | null = null,
  correctPress: FactNo | null = null,
): string =>
  `#incident=${incident?.id ?? NO_INCIDENT}${ownNode === null ? '' : `&node=${ownNode}`}` +
  (incident === null && correctPress !== null ? `&correct=${correctPress}` : '')
