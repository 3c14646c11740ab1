import { expect, test } from 'vitest'
import { withPlayerNames } from '#client/model/student/player-names.ts'
import { missions } from '#shared/missions/index.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { texts } from '#text/play'
import { replay } from '../../helpers/recordings.ts'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import { setUpSite } from '../harness/site.ts'
import { resumeSoloRound } from './steps.ts'

const site = setUpSite()
const ROUND_MS = 120_000

test('every complaint about the node can be read again from its count, also after a reload', async () => {
  const mission = missions['truetime']!
  const { recording } = playSoloRound(mission, { seed: 1, durationMs: ROUND_MS, mistakePercent: 50 })
  const node = NODE_IDS[recording.header.settings.playedBy.indexOf('student')]!
  const untilMs = ROUND_MS - 1
  const quotes = replay(recording).facts.flatMap(fact =>
    fact.kind === 'complaint-received' && fact.node === node && fact.atMs <= untilMs
      ? withPlayerNames({}, node, () => mission.view.describeComplaint(fact.complaint))
      : [],
  )
  expect(quotes.length).toBeGreaterThan(1)
  const tab = await resumeSoloRound(site.newProfile(), recording, untilMs)
  await tab.click('button', texts.tally.complained({ count: quotes.length }))
  await tab.find('.drawer .complaint-list')
  expect(tab.texts('.complaint-list q')).toEqual(quotes.toReversed())
})
