/** How a class turns grades into points. It lasts a whole term, so it is stored with the class. */
export interface GradingScale {
  /** The points for each grade. */
  points: { readonly [level in 'not-yet' | 'minimum' | 'target' | 'excellent']: number }
  /** The minimum score for each grade. Null if homework rounds are not graded automatically. */
  thresholds: { readonly [level in 'minimum' | 'target' | 'excellent']: number } | null
  /** Whether homework that is not handed in by its last day gets 0 points. Otherwise it has none. */
  isOverdueZero?: boolean | undefined
}
