import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { countTransfers, createTrafficChart } from '#shared/missions/logical-clocks/play/traffic.ts'
import { texts } from '#text/missions/logical-clocks'
import { tierOf } from '../../../helpers/missions.ts'
import { runDecisionCards } from '../card-students.ts'

function countsWith(retransmitIntervalMs: number) {
  const chart = createTrafficChart(texts.play.traffic)
  const traffic = chart.init()
  runDecisionCards(missions['logical-clocks']!, {
    seed: 1,
    stage: 'challenge',
    isSolo: true,
    untilMs: 200_000,
    settings: () => [{ kind: 'set-retransmit-interval', retransmitIntervalMs }],
    onFact: fact => chart.fold(traffic, fact),
  })
  return countTransfers(traffic.operations)
}

test(
  'the chart shows duplicates at a short interval, and lost and held operations at a long one',
  tierOf('logical-clocks'),
  () => {
    const [short, long] = [countsWith(2_000), countsWith(30_000)]
    expect(short.duplicates).toBeGreaterThan(long.duplicates)
    expect(long.held).toBeGreaterThan(short.held)
    expect(long.lost).toBeGreaterThan(short.lost)
  },
)
