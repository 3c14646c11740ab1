import { getConceptCard } from '#shared/lesson/cards/card.ts'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { isSourceId } from '#shared/lesson/reading/sources.ts'
import { texts } from '#text/cards'
import { Icon } from '../icon.tsx'
import { DescriptionList } from '../tables.tsx'
import { Citation } from './citation.tsx'
import './card-notes.css'

/** The instructor's notes for a card: talking point, question, answer, replies to common remarks, and sources. */
export function ConceptCardNotes({ id }: { id: ConceptCardId }) {
  const { speakerNotes, question, answer, commonResponses } = getConceptCard(id)
  return (
    <div class="card-notes" key={id}>
      <section>
        <h3>{texts.notes.talkingPoint}</h3>
        <p class="card-notes-aloud">{speakerNotes}</p>
      </section>
      <section>
        <h3>{texts.notes.question}</h3>
        <p class="card-notes-aloud">{question}</p>
        <div class="card-notes-answer">
          <Icon name="check" label={texts.notes.answer} />
          <p>{answer}</p>
        </div>
      </section>
      <section>
        <h3>{texts.notes.commonRemarks}</h3>
        <DescriptionList
          items={commonResponses.map(({ response, reply }) => [texts.notes.quoted({ remark: response }), reply])}
        />
      </section>
      <ConceptCardSources id={id} />
    </div>
  )
}

/** Cites the sources of a card. Place it inside `.card-notes`. */
export function ConceptCardSources({ id }: { id: ConceptCardId }) {
  return (
    <section>
      <h3>{texts.notes.sources}</h3>
      <ul>
        {Object.entries(getConceptCard(id).sources).map(
          ([source, where]) =>
            isSourceId(source) && (
              <li>
                <Citation id={source} where={where} />
              </li>
            ),
        )}
      </ul>
    </section>
  )
}
