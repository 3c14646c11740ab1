import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { VoteScreen } from '#shared/review/story/vote-screen.ts'
import { ballotOf } from '#shared/review/story/vote.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts as sequenceTexts } from '#text/sequence'
import { Button } from '../../components/controls.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { StorySource } from '../../components/sequence/story-source.tsx'
import './story-vote.css'

interface StoryVoteProps {
  screen: VoteScreen
  question: QuestionView
  /** Gets the question in the page's language. */
  renderVote: (question: QuestionView) => ComponentChildren
}

/** Shows a student the diagram that is on the projector, as a picture or as text, with the ballot. */
export function StoryVote({ screen, question, renderVote }: StoryVoteProps) {
  const [showsText, setShowsText] = useState(false)
  // The headline is the answer's explanation.
  const correctAnswer = question.correctAnswer && { ...question.correctAnswer, why: '' }
  return (
    <div class="story-vote">
      <header>
        <h2>{screen.headline}</h2>
        {screen.isExample ? <StorySource isExample /> : <span>{sequenceTexts.source.anyCluster}</span>}
        <Button onClick={() => setShowsText(!showsText)}>
          {showsText ? sequenceTexts.showPicture : sequenceTexts.showText}
        </Button>
      </header>
      <div class="story-vote-figure">
        <SequenceFigure view={screen.view} showsText={showsText} />
        {!showsText && <p class="story-vote-hint">{sequenceTexts.scrolls}</p>}
      </div>
      <p class="story-vote-legend">
        <Emphasis text={screen.legend} />
      </p>
      {renderVote({ ...question, ...ballotOf(screen), correctAnswer })}
    </div>
  )
}
