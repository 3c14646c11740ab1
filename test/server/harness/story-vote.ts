// Leads a class to the vote on a story, without an instructor view.

import { missions } from '#shared/missions/index.ts'
import { questionOn } from '#shared/review/story/class-stories.ts'
import { formatStoredStory } from '#shared/review/story/stored-story.ts'
import type { StoryBatch } from '#shared/review/story/stored-story.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { httpRequest } from './played-class.ts'

/** Waits for a round's default story, and returns it with the command that opens its vote. */
export async function fetchStoryVote(url: string, { code, secret }: CreatedClass, recordingId: string) {
  for (;;) {
    const path = `/api/classes/${code}/stories/${recordingId}/first`
    const { status, body } = await httpRequest<StoryBatch>(url, path, { keys: [secret] })
    if (status === 202) continue
    const stored = body.stories[0] ?? fail('the round has no story')
    const story = formatStoredStory(stored, missions[stored.missionId]!)
    const question = questionOn(story, 0) ?? fail('the story has no vote')
    return { stored, story, command: { kind: 'ask', ...question } as const }
  }
}
