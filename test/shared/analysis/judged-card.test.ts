import { describe, expect, test } from 'vitest'
import { NEEDLESS } from '#shared/sim/model/mistake.ts'
import { TinyRound } from './tiny-round.ts'

const ACCEPT = { kind: 'accept', request: 1 }
const REFUSE = { kind: 'refuse', request: 1 }

/** Returns a round whose card has been open for three seconds. */
function withCard(isReady: boolean): TinyRound {
  const round = new TinyRound({}, { retainsCards: true })
  round.self.memory.isReady = isReady
  round.request()
  round.advance(3_000)
  return round
}

/** Changes what the node knows, and lets half a second pass. */
function learn(round: TinyRound, isReady: boolean): void {
  round.learn(isReady)
  round.advance(500)
}

const lastDecisionOf = ({ watcher }: TinyRound) => watcher.quality.decisions().at(-1)

describe('the card of a decision', () => {
  test('is that of the press, and stays as it was', () => {
    const round = withCard(false)
    learn(round, true)
    round.press(REFUSE)
    round.self.memory.isReady = false
    round.self.requests.pop()
    expect(lastDecisionOf(round)?.judged).toMatchObject({
      atMs: 3_500,
      self: { memory: { isReady: true }, requests: [{ n: 1 }] },
      situation: { revision: '1' },
    })
  })

  test('is the last on which a move was right, if the grace period excuses it', () => {
    const round = withCard(true)
    learn(round, false)
    round.press(ACCEPT)
    expect(lastDecisionOf(round)).toMatchObject({
      mistake: null,
      judged: { atMs: 3_000, self: { memory: { isReady: true } }, situation: { revision: '0' } },
    })
  })

  test('is the last on which a Wait was right, if the grace period excuses it', () => {
    const round = withCard(false)
    learn(round, true)
    round.wait()
    expect(lastDecisionOf(round)).toMatchObject({
      mistake: null,
      judged: { atMs: 3_000, self: { memory: { isReady: false } }, situation: { revision: '0' } },
    })
  })

  test('has the state in which it was still open, if it went just before a wrong move', () => {
    const round = withCard(false)
    const { play } = round.mission
    const situations = play.situations.bind(play)
    play.situations = (self, level) => situations(self, level).filter(({ revision }) => revision === '0')
    learn(round, true)
    round.press(REFUSE)
    expect(lastDecisionOf(round)).toMatchObject({
      mistake: NEEDLESS,
      judged: { atMs: 3_000, self: { memory: { revision: 0 } }, situation: { revision: '0' } },
    })
  })

  test('has its true time, although the clock has jumped since', () => {
    const round = withCard(true)
    round.learn(false)
    round.self.clockMs += 60_000
    round.press(ACCEPT, { atMs: 3_500 })
    expect(lastDecisionOf(round)?.judged?.atMs).toBe(3_000)
  })

  test('is not retained by default', () => {
    const round = new TinyRound()
    round.answer('accept')
    expect(lastDecisionOf(round)).not.toHaveProperty('judged')
  })
})
