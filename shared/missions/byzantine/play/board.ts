// Chooses the board for a general's part in the current battle: traitor, loyal commander or loyal lieutenant.

import type { PlayText } from '#text/missions/byzantine'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, Handle } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { mark, strong, text } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { draftOf, liesOf, withNextLie } from '../lies.ts'
import { canBetray } from '../protocol.ts'
import { commanderOf, isCommander, isTraitor, lieutenantsOf, movesOf, opposite, recipientsOf } from '../state.ts'
import type { ByzantineTypes, Self } from '../state.ts'
import { heldOrderOf } from '../votes.ts'
import { drawPastBattles, layoutOf, suspectGrip } from './layout.ts'
import { drawLieutenantBoard, suspectsOf } from './lieutenant-board.ts'
import { drawOverview, outcomeOf, playOut, toAll } from './overview.ts'
import type { Messages, Overview } from './overview.ts'

type Text = PlayText['board']

/** Returns what a traitor has sent or is about to send. It has no plan until it has received the order. */
function plannedLiesOf(self: Self): Messages {
  const { plan } = movesOf(self)
  if (plan !== null) return liesOf(self, plan)
  return canBetray(self) ? liesOf(self, draftOf(self)) : {}
}

function ownArmyOf(self: Self): Pick<Overview, 'senderArmy'> {
  const { decision } = movesOf(self)
  return decision === null ? {} : { senderArmy: { decision } }
}

/** Returns the handle that gives one recipient the next kind of lie. */
function lieHandle(self: Self, recipient: NodeId, size: PictureContext['size'], t: Text): Handle {
  const action = { kind: 'draft', plan: withNextLie(self, draftOf(self), recipient) }
  const height = 0.86 * layoutOf(size, recipientsOf(self).length).pitch
  const valueText = t.lies[liesOf(self, draftOf(self))[recipient] ?? 'silence']
  return {
    kind: 'act',
    label: t.changeLie({ node: recipient }),
    valueText,
    size: [size.isCompact ? 46 : 118, height],
    action,
  }
}

/** Returns the battle that a traitor expects. As a lieutenant, it assumes that everyone got the same order. */
export function expectedByTraitor(self: Self): Overview {
  const lies = plannedLiesOf(self)
  const held = heldOrderOf(self)
  const order = held === 'missing' ? 'silence' : held === 'due' ? undefined : held
  const messages = isCommander(self)
    ? { orders: lies, relays: {} }
    : { orders: toAll(self, order), relays: { [self.id]: lies } }
  return playOut(self, { traitors: [self.id], ...messages })
}

function drawTraitorBoard(self: Self, context: PictureContext, t: Text): Board {
  const { size } = context
  const lies = plannedLiesOf(self)
  const battle = expectedByTraitor(self)
  const rows = battle.rows
    .filter(({ id }) => id !== self.id)
    .map(row => ({
      ...row,
      message: lies[row.id],
      ...(canBetray(self) && { handle: lieHandle(self, row.id, size, t) }),
    }))
  const board = drawOverview(self, { ...battle, sender: self.id, rows, ...ownArmyOf(self) }, context, t)
  const { messageX, footerY } = layoutOf(size, rows.length)
  const isWinning = movesOf(self).plan !== null && outcomeOf(battle) === 'split'
  const hint = isWinning
    ? text([0, -8], t.winningMove, strong(size.isCompact ? 20 : 40, 'accent-ink'))
    : text([0, 0], canBetray(self) ? t.changeHint : t.youAreTraitor, { sizePx: size.fontPxMin })
  return {
    summary: `${t.youAreTraitor} ${board.summary}`,
    marks: [...board.marks, mark('hint', [messageX, footerY], [hint])],
  }
}

/** A loyal commander hears nothing back. It can try out that no lying lieutenant changes the outcome. */
function drawCommanderBoard(self: Self, suspectIndex: number | undefined, context: PictureContext, t: Text): Board {
  const { sent, decision } = movesOf(self)
  const suspects = lieutenantsOf(self)
  const suspect = suspects[suspectIndex ?? 0]
  if (sent === null || suspect === undefined)
    return drawOverview(
      self,
      playOut(self, { traitors: [], orders: toAll(self, sent ?? undefined), relays: {} }),
      context,
      t,
    )
  const relays = { [suspect]: toAll(self, opposite(sent)) }
  const battle = playOut(self, { traitors: [suspect], orders: toAll(self, sent), relays })
  const board = drawOverview(
    self,
    { ...battle, commanderDecision: decision ?? sent, isSupposed: true, ...ownArmyOf(self) },
    context,
    t,
  )
  return { ...board, marks: [...board.marks, suspectGrip(self, suspects, suspect, context.size, t).mark] }
}

function drawBattle(self: Self, context: BoardContext<ByzantineTypes>, t: Text): Board {
  const index = context.explored['suspect']
  if (isTraitor(self)) return drawTraitorBoard(self, context, t)
  if (isCommander(self)) return drawCommanderBoard(self, index, context, t)
  // The decision does not depend on who the traitor is, so that question appears only afterwards.
  if (movesOf(self).decision === null) return drawLieutenantBoard(self, null, context, t)
  const suspects = suspectsOf(self)
  const suspect = suspects[index ?? suspects.indexOf(movesOf(self).accused ?? '')] ?? commanderOf(self)
  return drawLieutenantBoard(self, suspect, context, t)
}

export function drawBoard(self: Self, context: BoardContext<ByzantineTypes>, t: Text): Board {
  const board = drawBattle(self, context, t)
  return { ...board, marks: [...board.marks, ...drawPastBattles(self, context.size, t)] }
}
