# English: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [omit*, redacted, withheld, removed, deleted, left (out|off), leave (out|off), kept (out|off),
  not (for|in|on), 'not [to be] (included|shown|sent|posted|reproduced|recorded)',
  (do|does|will|must) not (appear|go|include|send|post), only in, excluded from]
copies: [copy, copies, version*, (circulated|published|public|posted) minutes,
  minutes (sent|circulated|published|posted|that|which), website, web, online, noticeboard*, notice board*,
  publication, circulation, distribution]
subjects:
  - arrears: [arrears, owes, owing, unpaid (rent|dues|fee*|charge*|invoice*), overdue (rent|account*|payment*),
      behind (with|on) … (rent|dues|payments), debt collect*, bailiff*, bankrupt*, evict*, payment plan, lien,
      delinquent]
  - health: [sick leave, off sick, signed off, illness, ill, ill health, diagnos*, in hospital, hospitali*, surgery on,
      cancer, dementia, depression, stress, medical (leave|condition|certificate|grounds), disability, pregnan*, addict*]
  - relief: [poor relief, outdoor relief, out-relief, workhouse, hardship, housing benefit, universal credit,
      welfare payment*, destitute, pauper*, homeless, almshouse*]
  - children: [foster*, taken into care, custody, child protection, safeguarding (concern*|referral*), illegitimate,
      paternity, truan*, (his|her|their) (child|children|son|daughter)]
  - discipline: [disciplinary, misconduct, (written|final|formal|verbal) warning, reprimand*, suspended, expelled,
      expulsion, banned, complaint* (against|about), harass*, bullying, theft, convicted, arrested,
      reported to the police]
  - employment: [dismissal, dismissed, to dismiss, redundan*, grievance*, probation*, appraisal*, performance review*,
      (salary|pay) (increase|rise|review), termination of … (employment|contract), severance, maternity]
beforeThings: [each, every, such, these, those, annual, monthly, quarterly]
commonWords: [said, our, its, any, all, other, further, following, '*agreement', '*tion', '*tions', contract, notice,
  report, policy]
