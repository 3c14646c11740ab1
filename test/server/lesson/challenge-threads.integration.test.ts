// The threads that run challenges also build stories, and have their catalogues in a pseudo-language.

import { expect, test } from 'vitest'
import { runChallengeJob } from '#server/class/challenge-job.ts'
import { runInSlices } from '#server/infra/time-slices.ts'
import { runChallengeInThread, runInStoryThread } from '#server/stories/threads.ts'
import { challengeIds, loadChallenge } from '#shared/challenges/registry.ts'

test.each(challengeIds)('a thread computes the same outcome as a page in %s', async missionId => {
  const job = { missionId, setting: (await loadChallenge(missionId))!.start }
  expect(await runChallengeInThread(job)).toEqual(await runChallengeJob(job, runInSlices))
})

test('a thread that has run a challenge still builds stories without English', async () => {
  const missionId = 'quorum-store'
  await runChallengeInThread({ missionId, setting: (await loadChallenge(missionId))!.solution })
  const { story } = await runInStoryThread({ kind: 'example', missionId })
  expect(JSON.stringify(story)).toContain(`"key":"missions/${missionId}.mistakes.`)
})
