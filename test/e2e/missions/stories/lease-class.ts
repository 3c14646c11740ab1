import { missions } from '#shared/missions/index.ts'
import type { TestApp } from '../../browser.ts'
import { briefStory, expectBriefedAs } from './story.ts'

const mission = missions['lease']!

/**
 * Plays `lease` with two students until B, a worker, has got the lease from A, the lock service, and has begun its
 * work. Bots play the file server and D, the other worker, which is partitioned away.
 */
export async function playUntilWorkBegins(app: TestApp) {
  const story = await briefStory(app, { missionId: mission.id, level: 'L2', clusterSize: 4, minutes: 20 })
  const { a: lock, b: worker } = story
  await expectBriefedAs(lock, mission, 'lock')
  await expectBriefedAs(worker, mission, 'worker')
  await story.start()
  await story.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['D'] }, durationMs: null })
  await story.play(worker, 'begin-batch')
  return { story, lock, worker }
}
