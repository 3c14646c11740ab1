// How a student's page names classmates on cards, in waiting lines and in complaints.

import { isolateDirection } from '#shared/i18n/direction.ts'
import { withNodeNames } from '#shared/i18n/node-names.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { BoardContext, IdleStatus, Situation } from '#shared/sim/model/view/play.ts'
import { nameLengthMax, shortenName } from '#shared/sim/model/view/shapes.ts'
import { mapValues } from '#shared/util/map-values.ts'
import { texts } from '#text/play'
import type { SeatState } from './student-round.ts'
import type { StudentSession } from './student-session.ts'

export type PlayerNames = BoardContext['names']

/** Returns the names of the students in the cluster, by node. A student who plays alone gets none. */
export const playerNames = ({ seating, isSolo }: StudentSession): PlayerNames =>
  Object.fromEntries(
    (seating.value?.seats ?? []).flatMap(({ node, name }) => (isSolo || name === '' ? [] : [[node, name]])),
  )

/** Shortens a name as the board does. Its asterisks must not mark bold text, nor its direction reorder the sentence. */
const toInlineName = (name: string): string =>
  isolateDirection(shortenName(name, nameLengthMax({ isCompact: false })).replaceAll('*', '∗'))

/** Calls `format`, whose text then has "Ana (B)" for a classmate's node and "your node (A)" for `ownNode`. */
export const withPlayerNames = <T>(names: PlayerNames, ownNode: NodeId, format: () => T): T =>
  withNodeNames(
    mapValues(names, (name, node) =>
      node === ownNode ? texts.card.ownNode({ node }) : texts.card.player({ name: toInlineName(name), node }),
    ),
    format,
  )

/**
 * Returns what a node waits for, with a sentence about the peers whose answers are missing, if any are. Only a student
 * who sees the rules reads how many answers are needed, because the others must work that out.
 */
export const describeWait = (
  { mission, self }: SeatState,
  situation: Situation | null,
  names: PlayerNames,
  showsRule: boolean,
): IdleStatus & { missingAnswers: string | null } =>
  withPlayerNames(names, self.id, () => {
    const status = mission.play.idleStatus(self, situation)
    const { nodes = [], count = 0 } = status.awaits ?? {}
    if (nodes.length === 0) return { ...status, missingAnswers: null }
    const needed = showsRule && count < nodes.length ? ` ${texts.card.answersNeeded({ count })}` : ''
    return { ...status, missingAnswers: texts.card.noAnswer({ nodes }) + needed }
  })
