import { CONCEPT_CARD_PARTS, conceptCardsOfPart } from '#shared/lesson/cards/registry.ts'
import type { ConceptCardPart } from '#shared/lesson/cards/registry.ts'
import { readings } from '#shared/lesson/reading/list.ts'
import { texts as readingText } from '#text/lesson/reading'
import { ConceptCardLinks } from '../../components/cards/card-links.tsx'
import { Citation } from '../../components/cards/citation.tsx'
import { texts } from '#text/cards'
import { texts as courseTexts } from '#text/course'

export const lessonPartName = (part: ConceptCardPart): string => ({ ...courseTexts.parts, ...texts.parts })[part]

/** Lists the readings for one lesson part, each with its reading time and the question it answers. */
export function PartReadings({ part }: { part: ConceptCardPart }) {
  return (
    <ul class="readings">
      {readings
        .filter(reading => reading.part === part)
        .map(({ id, source, minutes, url }) => (
          <li key={id}>
            <span class="readings-minutes">{texts.minutes({ minutes })}</span>
            <span class="readings-source">
              <Citation id={source} where={readingText[id].where} url={url} />
            </span>
            <p>{readingText[id].question}</p>
          </li>
        ))}
    </ul>
  )
}

/** Shows the full reading list, grouped by lesson part. */
export function ReadingList() {
  return (
    <main class="cards-text">
      <h1>{texts.views.reading}</h1>
      <p class="quiet">{texts.reading.lead}</p>
      {CONCEPT_CARD_PARTS.map(part => (
        <section key={part}>
          <h2>{lessonPartName(part)}</h2>
          <PartReadings part={part} />
          <ConceptCardLinks ids={conceptCardsOfPart(part)} isOnCardsPage />
        </section>
      ))}
    </main>
  )
}
