/** What stands before links to concept cards, on pages that load nothing else of them. */
export const texts = {
  glossary: 'Glossary',
  cards: (count: number): string => (count === 1 ? 'Concept card:' : 'Concept cards:'),
}
