// How a student's page names classmates on cards, in waiting lines and in complaints.

import { withOwnNode } from '#shared/describe/own-node.ts'
import { isolateDirection } from '#shared/i18n/direction.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { BoardContext, IdleStatus, Situation } from '#shared/sim/model/view/play.ts'
import { nameLengthMax, shortenName } from '#shared/sim/model/view/shapes.ts'
import { mapValues } from '#shared/util/map-values.ts'
import { texts } from '#text/play'
import type { LobbySeat } from '../../room/lobby-view.ts'
import type { SeatState } from './student-round.ts'

export type PlayerNames = BoardContext['names']

const NAME_LENGTH_MAX = nameLengthMax({ isCompact: false })

/**
 * Returns the short name of each student in a cluster, by node. That is the first word of their name. If a classmate
 * shares it, the initial of the last word follows, after a no-break space so that the board keeps it too. A final
 * number follows that whole: "Ana Ruiz 2" is "Ana R 2", because "Ana 2" may be somebody else.
 */
export function playerNames(seats: readonly Pick<LobbySeat, 'node' | 'name'>[]): PlayerNames {
  const players = seats.flatMap(({ node, name }) => {
    const [first, ...others] = name.match(/[^ ,]+/g) ?? []
    const number = /^\d{1,4}$/.test(others.at(-1) ?? '') ? others.splice(-1) : []
    const suffix = [...others.slice(-1).map(last => shortenName(last, 1)), ...number].join('\u00A0')
    return first === undefined ? [] : { node, first: shortenName(first, NAME_LENGTH_MAX), suffix }
  })
  return Object.fromEntries(
    players.map(({ node, first, suffix }) => {
      if (suffix === '' || !players.some(other => other.node !== node && other.first === first)) return [node, first]
      return [node, `${shortenName(first, NAME_LENGTH_MAX - 1 - Array.from(suffix).length)}\u00A0${suffix}`]
    }),
  )
}

/** Returns "Ana (B)". The name's asterisks must not mark bold text, nor its direction reorder a sentence. */
export const formatPlayer = (name: string, node: NodeId): string =>
  texts.card.player({ name: isolateDirection(name.replaceAll('*', '∗')), node })

/** Calls `format`, whose text then has "Ana (B)" for a classmate's node and "your node (A)" for `ownNode`. */
export const withPlayerNames = <T>(names: PlayerNames, ownNode: NodeId, format: () => T): T =>
  withOwnNode(ownNode, format, mapValues(names, formatPlayer))

/**
 * Returns what a node waits for, with a sentence about the peers whose answers are missing, if any are. Only a student
 * who sees the rules learns from it how many answers are needed, because the others must work that out.
 */
export const describeWait = (
  { mission, self }: Pick<SeatState, 'mission' | 'self'>,
  situation: Situation | null,
  names: PlayerNames,
  showsRule: boolean,
): IdleStatus & { missingAnswers: string | null } =>
  withPlayerNames(names, self.id, () => {
    const status = mission.play.idleStatus(self, situation)
    const { nodes = [], count = 0 } = status.awaits ?? {}
    if (nodes.length === 0 || (showsRule && count <= 0)) return { ...status, missingAnswers: null }
    const needed = showsRule && count < nodes.length ? ` ${texts.card.answersNeeded({ count })}` : ''
    return { ...status, missingAnswers: texts.card.noAnswer({ nodes }) + needed }
  })
