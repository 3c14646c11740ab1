import { texts } from '#text/sequence'
import { Icon } from '../icon.tsx'
import './story-source.css'

/** Says whether a story happened in this class. It never names the cluster. */
export function StorySource({ isExample }: { isExample: boolean }) {
  if (!isExample) return <span>{texts.source.cluster}</span>
  return (
    <b class="story-example">
      <Icon name="bot" /> {texts.source.example}
    </b>
  )
}
