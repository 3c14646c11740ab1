// This module loads the challenges, so import it on demand.

import { loadChallenge } from '#shared/challenges/registry.ts'
import { texts as noteTexts } from '#text/between-rounds'
import { texts } from '#text/challenges/overview'
import { Emphasis } from '../../../components/emphasis.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { ProjectedChallenge } from '../lesson/challenge.ts'

/** Shows how far the clusters are and the solution or, during the story, its next sentence. */
export function ChallengeNotes({ slide, overview, steps, frame }: ProjectedChallenge) {
  const challenge = useLoaded(() => loadChallenge(slide.missionId), [slide.missionId])
  if (challenge === null || overview === null) return null
  const { status, clusterCount: total, finishedCount, wonCount } = overview
  if (frame >= 0)
    return (
      <div class="note">
        <h2 class="frame-label">{noteTexts.story.next}</h2>
        <p>
          <Emphasis text={steps[frame + 1]?.sentence ?? noteTexts.story.end} />
        </p>
      </div>
    )
  return (
    <>
      <div role="status">
        {status === 'open' && <p class="votes-count">{texts.finished({ count: finishedCount, total })}</p>}
        <p>{texts.won({ count: wonCount, total })}.</p>
      </div>
      {status === 'open' && <p class="quiet">{texts.notes.closing}</p>}
      <div class="note">
        <h2 class="frame-label">{status === 'closed' ? texts.notes.solution : texts.notes.secretSolution}</h2>
        <p>
          <b>{challenge.describeSetting(challenge.solution)}.</b> {challenge.text.explanation}
        </p>
      </div>
    </>
  )
}
