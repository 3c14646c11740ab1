import { conceptCardsOfMission } from '#shared/lesson/cards/registry.ts'
import { texts } from '#text/instructor'
import { conceptCardName } from '../session/names.ts'
import type { InstructorSession } from '../state/session.ts'

/** Lists a mission's concept cards. Clicking one shows it on the projector. */
export function ProjectorConceptCards({ session, missionId }: { session: InstructorSession; missionId: string }) {
  const cards = conceptCardsOfMission(missionId)
  if (cards.length === 0) return null
  return (
    <p class="card-links">
      <span>{texts.setup.onProjector}</span>
      {cards.map(card => (
        <button
          type="button"
          class="link"
          key={card}
          onClick={() => void session.command({ kind: 'show', slide: { kind: 'card', card } })}
        >
          {conceptCardName(card)}
        </button>
      ))}
    </p>
  )
}
