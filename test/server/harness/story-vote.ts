// Leads a class to the vote on a story, without an instructor view.

import { missions } from '#shared/missions/index.ts'
import { questionOn } from '#shared/review/story/class-stories.ts'
import { formatStoredStory } from '#shared/review/story/stored-story.ts'
import type { StoryBatch } from '#shared/review/story/stored-story.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { httpRequest } from './played-class.ts'

/** Waits for a round's first story that has a vote, and returns it with the command that opens that vote. */
export async function fetchStoryVote(url: string, { code, secret }: CreatedClass, recordingId: string) {
  for (;;) {
    const path = `/api/classes/${code}/stories/${recordingId}/first`
    const { status, body } = await httpRequest<StoryBatch>(url, path, { keys: [secret] })
    if (status === 202) continue
    for (const [index, stored] of body.stories.entries()) {
      const story = formatStoredStory(stored, missions[stored.missionId]!)
      const question = questionOn(story, index)
      if (question) return { stored, story, command: { kind: 'ask', ...question } as const }
    }
    fail('no story of the round has a vote')
  }
}
