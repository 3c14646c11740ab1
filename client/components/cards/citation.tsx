import { sources } from '#shared/lesson/reading/sources.ts'
import type { SourceId } from '#shared/lesson/reading/sources.ts'
import { NewTabLink } from '../controls.tsx'

interface CitationProps {
  id: SourceId
  /** The section or page, or what the source is cited for. Empty for the whole source. */
  where: string
  /** The URL of that section, if it has its own. */
  url?: string | undefined
}

/** Renders a citation. The title links to the source if it is freely available. */
export function Citation({ id, where, url = sources[id].url }: CitationProps) {
  const { authors, year, title } = sources[id]
  return (
    <>
      {year === undefined ? authors : `${authors} ${year}`},{' '}
      <cite lang="en">{url === undefined ? title : <NewTabLink href={url}>{title}</NewTabLink>}</cite>
      {where !== '' && `; ${where}`}
    </>
  )
}
