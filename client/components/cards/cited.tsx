import { sources } from '#shared/lesson/reading/sources.ts'
import type { SourceId } from '#shared/lesson/reading/sources.ts'

interface CitedProps {
  id: SourceId
  /** The place in it, or what it is cited for; '' for the whole. */
  where: string
  /** The address of that place, where it has one of its own. */
  url?: string | undefined
}

/** A source with its full title, which leads to it in a new tab where it can be read freely. */
export function Cited({ id, where, url = sources[id].url }: CitedProps) {
  const { authors, year, title } = sources[id]
  return (
    <>
      {year === undefined ? authors : `${authors} ${year}`},{' '}
      <cite lang="en">
        {url === undefined ? (
          title
        ) : (
          <a href={url} target="_blank" rel="noopener noreferrer">
            {title}
          </a>
        )}
      </cite>
      {where !== '' && `; ${where}`}
    </>
  )
}
