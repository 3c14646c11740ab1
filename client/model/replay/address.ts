// The fragment of a replay's URL. It names a moment, so that a reload or a copied link shows the same view.

import type { IncidentId } from '#shared/sim/model/incident.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'

/** What a link asks for. Whatever it leaves out, the replay chooses. */
export interface ReplayAddress {
  atMs?: SimMs | undefined
  /** Asks for the overview, even at a node or a mistake. An address that names neither opens it anyway. */
  showsCluster?: boolean | undefined
  /** The node whose screen is shown. Its answers are listed too, unless `listsCluster` is set. */
  node?: NodeId | undefined
  /** Selects a student if the node had several: 0 for its first, or the number of the handover that seated them. */
  stint?: number | undefined
  listsCluster?: boolean | undefined
  /** The id of an incident, of any other decision (`incidentIdOf`), or of another row of the cluster's list. */
  decision?: IncidentId | undefined
  /** The step of the moment's story, from 1. */
  step?: number | undefined
  /** Whether the truth is drawn as a sequence diagram. */
  showsDiagram?: boolean | undefined
  /** Whether playback starts at once. It leads up to the next mistake of the list, and stops there. */
  isPlaying?: boolean | undefined
  /** Gives the page the projector's layout. A mistake's answer is covered in `question`. */
  projector?: 'question' | 'answer' | undefined
}

/** A parsed fragment, with what only the links of earlier versions can ask for. */
export interface ParsedAddress extends ReplayAddress {
  /** Asks for the incident of this violation. */
  violation?: FactNo | undefined
  /** Asks for the reader's own node. */
  isOwnNode?: boolean
}

/** Returns the fragment of an address, with its `#`. It is empty if the address asks for nothing. */
export function replayFragment({ atMs, node, stint, listsCluster, decision, step, ...view }: ReplayAddress): string {
  const entries = Object.entries({
    t: atMs === undefined ? undefined : Math.round(atMs),
    node,
    stint,
    list: listsCluster === true && view.showsCluster !== true ? 'cluster' : undefined,
    show: view.showsCluster === true ? 'cluster' : undefined,
    decision,
    step,
    view: view.showsDiagram === true ? 'diagram' : undefined,
    play: view.isPlaying === true ? 1 : undefined,
    projector: view.projector,
  }).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]))
  return entries.length === 0 ? '' : `#${new URLSearchParams(entries).toString()}`
}

/** How long before a mistake a replay starts to play. */
const LEAD_MS = 8_000

/** Returns the fragment that plays up to a mistake, on the screen of the node that made it. */
export const fragmentLeadingTo = ({ atMs, node }: { atMs: SimMs; node: NodeId | null }): string =>
  replayFragment({ atMs: Math.max(0, atMs - LEAD_MS), node: node ?? undefined, listsCluster: true, isPlaying: true })

/**
 * Parses a fragment, and ignores what is malformed. Up to version 2.0, links had `incident=ID` for `decision`,
 * `incident=none&correct=FACT` for a right answer, `violation=FACT` or `cause=FACT`, `move=MS` for `t`, and `own`.
 */
export function parseReplayFragment(fragment: string): ParsedAddress {
  const params = new URLSearchParams(fragment.slice(1))
  const textOf = (...names: string[]): string | undefined =>
    names.map(name => params.get(name) ?? '').find(text => text !== '' && text !== 'none')
  const numberOf = (...names: string[]): number | undefined =>
    /^\d{1,9}$/.test(textOf(...names) ?? '') ? Number(textOf(...names)) : undefined
  const projector = params.get('projector')
  return {
    atMs: numberOf('t', 'move'),
    node: textOf('node'),
    stint: numberOf('stint'),
    listsCluster: params.get('list') === 'cluster',
    showsCluster: params.get('show') === 'cluster',
    decision: textOf('decision', 'incident', 'correct'),
    step: numberOf('step'),
    showsDiagram: params.get('view') === 'diagram',
    isPlaying: params.has('play'),
    projector: projector === 'question' || projector === 'answer' ? projector : undefined,
    violation: numberOf('violation', 'cause'),
    isOwnNode: params.has('own'),
  }
}
