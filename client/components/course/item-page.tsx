import type { ComponentChildren } from 'preact'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { SiteHeader } from '../site-header.tsx'
import { Stars } from '../stars.tsx'
import { CourseLink } from './course-link.tsx'
import './item-page.css'

export function ItemTitle({ title, stars, topicId }: { title: string; stars: number; topicId: string }) {
  return (
    <>
      <h1>{title}</h1>
      <Stars stars={stars} />
      <span class="quiet">{topicHeading(topicId).name}</span>
    </>
  )
}

interface ItemPageProps {
  /** An `ItemTitle`. */
  title: ComponentChildren
  topicId: string
  children: ComponentChildren
}

/** The page of a puzzle or a challenge. Its content fills the window below the header. */
export function ItemPage({ title, topicId, children }: ItemPageProps) {
  return (
    <div class="item-page">
      <SiteHeader homeClass="item-page-home" left={title} right={<CourseLink topicId={topicId} />} />
      <main>{children}</main>
    </div>
  )
}
