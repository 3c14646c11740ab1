// This module loads the challenges, so import it on demand.

import { loadChallenge } from '#shared/challenges/registry.ts'
import { texts } from '#text/challenges/overview'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { ProjectedChallenge } from '../lesson/challenge.ts'

/** Shows how far the clusters are, and the solution. */
export function ChallengeNotes({ slide, overview }: ProjectedChallenge) {
  const challenge = useLoaded(() => loadChallenge(slide.missionId), [slide.missionId])
  if (challenge === null || overview === null) return null
  const { status, clusterCount: total, finishedCount, wonCount } = overview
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
