# Dutch: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1955
markers: [zoo, tusschen]
spellings: {sch: s, oo: o, ee: e, ph: f}
words: {}
days: [eersten, tweeden, derden, vierden, vijfden, zesden, zevenden, achtsten, negenden, tienden, elfden, twaalfden,
  dertienden, veertienden, vijftienden, zestienden, zeventienden, achttienden, negentienden, twintigsten,
  een en twintigsten, twee en twintigsten, drie en twintigsten, vier en twintigsten, vijf en twintigsten,
  zes en twintigsten, zeven en twintigsten, acht en twintigsten, negen en twintigsten, dertigsten, een en dertigsten]
dateFillers: [anno, in, het, jaar, des, jaars, den, op, der, maand]
