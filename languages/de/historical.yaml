# German: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1915
markers: [theil, rath, sey, ertheilt]
spellings: {th: t, ey: ei, c: k, ce: ze, ci: zi, ß: s, ae: ä, oe: ö, ue: ü}
words: {giebt: gibt}
days: [ersten, zweiten, dritten, vierten, fünften, sechsten, siebten|siebenten, achten, neunten, zehnten, elften,
  zwölften, dreizehnten, vierzehnten, fünfzehnten, sechzehnten, siebzehnten, achtzehnten, neunzehnten, zwanzigsten,
  einundzwanzigsten, zweiundzwanzigsten, dreiundzwanzigsten, vierundzwanzigsten, fünfundzwanzigsten,
  sechsundzwanzigsten, siebenundzwanzigsten, achtundzwanzigsten, neunundzwanzigsten, dreißigsten, einunddreißigsten]
dateFillers: [anno, im, jahre, jahres, des, monats, am, den, ten]
